package quorumbook.agent;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Arrays;
import java.util.Optional;
import quorumbook.agent.Passage.Kind;

/**
 * One end of a TCP connection that is multiplexed over the standard streams. At most {@link #WINDOW} bytes are in flight
 * in each direction, so a slow reader blocks no other connection.
 */
public final class TunnelStream {
    static final int WINDOW = 64 * 1024;
    private static final int CHUNK = 16 * 1024;

    private final int number;
    private final FrameOutput frames;
    private final Runnable gone;

    // Guarded by this. Crumbs are kept as one piece: each by itself would cost far more than its bytes.
    private final ByteArrayOutputStream arrived = new ByteArrayOutputStream();
    private Optional<Socket> socket = Optional.empty();
    private int waiting;
    private int credit = WINDOW;
    private boolean theyEnded;
    private int open = 2;
    private boolean over;

    /** @param gone is told, once, that the connection is over */
    public TunnelStream(int number, FrameOutput frames, Runnable gone) {
        this.number = number;
        this.frames = frames;
        this.gone = gone;
    }

    /** From now on it goes on to that socket. */
    public void begin(Socket connected) throws IOException {
        begin(connected, connected.getInputStream(), connected.getOutputStream());
    }

    /** The same where somebody listens to what comes from the socket, and to what goes to it. */
    public void begin(Socket connected, InputStream from, OutputStream to) {
        synchronized (this) {
            if (over) {
                close(connected);
                return;
            }
            socket = Optional.of(connected);
        }
        daemon(() -> speak(from), "quorumbook-strand-speaks");
        daemon(() -> listen(connected, to), "quorumbook-strand-listens");
    }

    /** Takes what the other end says; never waits. */
    public void heard(Passage passage) throws IOException {
        switch (passage.kind()) {
            case DATA -> arrived(passage.content());
            case TAKEN -> taken(passage.number());
            case END -> ended();
            default -> drop();
        }
    }

    private synchronized void arrived(byte[] content) {
        waiting += content.length;
        if (waiting > WINDOW) {
            // Whoever does not keep to the window is none of ours.
            reset();
            return;
        }
        arrived.writeBytes(content);
        notifyAll();
    }

    private synchronized void taken(int bytes) {
        credit = Math.min(WINDOW, credit + Math.max(0, bytes));
        notifyAll();
    }

    private synchronized void ended() {
        theyEnded = true;
        notifyAll();
    }

    /** Breaks the connection at both ends. */
    public void reset() {
        if (drop()) {
            send(Passage.of(Kind.RESET, number));
        }
    }

    /** Breaks the connection here, and tells whether it was whole. */
    public boolean drop() {
        synchronized (this) {
            if (over) {
                return false;
            }
            over = true;
            arrived.reset();
            notifyAll();
            socket.ifPresent(TunnelStream::abort);
        }
        gone.run();
        return true;
    }

    private void speak(InputStream in) {
        byte[] chunk = new byte[CHUNK];
        try {
            for (int most = awaitCredit(); most > 0; most = awaitCredit()) {
                int read = in.read(chunk, 0, most);
                if (read < 0) {
                    send(Passage.of(Kind.END, number));
                    finishOne();
                    return;
                }
                spend(read);
                send(new Passage(Kind.DATA, number, Arrays.copyOf(chunk, read)));
            }
        } catch (IOException e) {
            reset();
        } catch (InterruptedException e) {
            reset();
            Thread.currentThread().interrupt();
        }
    }

    /** How much may be sent now; 0 when the connection is over. */
    private synchronized int awaitCredit() throws InterruptedException {
        while (credit == 0 && !over) {
            wait();
        }
        return over ? 0 : Math.min(credit, CHUNK);
    }

    private synchronized void spend(int bytes) {
        credit -= bytes;
    }

    private void listen(Socket connected, OutputStream out) {
        try {
            for (Optional<byte[]> next = next(); next.isPresent(); next = next()) {
                out.write(next.get());
                done(next.get().length);
                send(Passage.taken(number, next.get().length));
            }
            if (!isOver()) {
                connected.shutdownOutput();
                finishOne();
            }
        } catch (IOException e) {
            reset();
        } catch (InterruptedException e) {
            reset();
            Thread.currentThread().interrupt();
        }
    }

    private synchronized Optional<byte[]> next() throws InterruptedException {
        while (arrived.size() == 0 && !theyEnded && !over) {
            wait();
        }
        byte[] next = arrived.toByteArray();
        arrived.reset();
        return next.length == 0 ? Optional.empty() : Optional.of(next);
    }

    private synchronized void done(int bytes) {
        waiting -= bytes;
    }

    private synchronized boolean isOver() {
        return over;
    }

    /** One direction has come to its end; the second end is that of the connection. */
    private void finishOne() {
        synchronized (this) {
            open--;
            if (open > 0 || over) {
                return;
            }
            over = true;
            socket.ifPresent(TunnelStream::close);
        }
        gone.run();
    }

    private void send(Passage passage) {
        try {
            frames.write(Channel.PASSAGE, passage.bytes());
        } catch (IOException e) {
            drop();
        }
    }

    /** So that the other side sees a broken connection, not one that has ended. */
    private static void abort(Socket socket) {
        try {
            socket.setSoLinger(true, 0);
        } catch (IOException e) {
            // Closed already.
        }
        close(socket);
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // It is closed all the same.
        }
    }

    private static void daemon(Runnable work, String name) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
    }
}
