// passes: extended
/predict set-twice 1
/predict came-and-went 0
/predict child-came-and-went 1

import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.cache.*;
import org.apache.curator.retry.RetryForever;

CuratorCache startCache(CuratorFramework client, String path) {
    CuratorCache cache = CuratorCache.build(client, path);
    cache.listenable().addListener((type, before, after) -> {
        Map<String, String> children = new TreeMap<>();
        cache.stream()
                .filter(znode -> !znode.getPath().equals(path))
                .forEach(znode -> children.put(
                        znode.getPath().substring(path.length() + 1),
                        znode.getData() == null ? "" : new String(znode.getData())));
        report("mirror", children);
    });
    cache.start();
    return cache;
}

void mirror(String path) {
    CuratorFramework client = CuratorFrameworkFactory.newClient(connectString(), new RetryForever(100));
    Queue<CuratorCache> running = new ArrayDeque<>();
    // CuratorCache compares versions, so its listener misses a child that was
    // deleted and created again during a disconnection. A new cache reports it.
    client.getConnectionStateListenable().addListener((same, state) -> {
        if (state.isConnected()) {
            Optional.ofNullable(running.poll()).ifPresent(CuratorCache::close);
            running.add(startCache(client, path));
        }
    });
    client.start();
}
