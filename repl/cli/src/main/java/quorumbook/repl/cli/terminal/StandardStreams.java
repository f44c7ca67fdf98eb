package quorumbook.repl.cli.terminal;

import java.nio.charset.Charset;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import quorumbook.repl.page.look.DisplayMode;

/** Determines what {@code System.out} and {@code System.err} can display. Unlike JLine, they use a Windows console's code page. */
final class StandardStreams {
    private StandardStreams() {}

    static DisplayMode displayMode(Map<String, String> environment, DisplayMode.Output output) {
        DisplayMode displayMode = DisplayMode.of(environment, output);
        return canEncodeGlyphs(System.getProperties())
                ? displayMode
                : new DisplayMode(displayMode.colours(), DisplayMode.Symbols.WORDS, displayMode.redrawing());
    }

    static boolean canEncodeGlyphs(Properties system) {
        return Stream.of("stdout.encoding", "stderr.encoding")
                // Before Java 19, the property has the prefix "sun." and is only set for a console.
                .map(name -> system.getProperty(name, system.getProperty("sun." + name, "UTF-8")))
                .allMatch(encoding -> Charset.isSupported(encoding)
                        && Charset.forName(encoding).newEncoder().canEncode('✓'));
    }
}
