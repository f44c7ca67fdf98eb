import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.cache.*;
import org.apache.curator.retry.RetryForever;

Map<String, CuratorCache> caches = new HashMap<>();

void startCache(String root) {
    CuratorFramework client = CuratorFrameworkFactory.newClient(connectString(), new RetryForever(100));
    client.start();
    CuratorCache cache = CuratorCache.build(client, root);
    cache.listenable().addListener((type, before, after) -> report("cache", new TreeMap<>(cache.stream()
            .filter(znode -> !znode.getPath().equals(root))
            .collect(Collectors.toMap(znode -> znode.getPath().substring(root.length() + 1), znode -> new String(znode.getData()))))));
    caches.put(root, cache);
    cache.start();
}

void stopCache(String root) {
    caches.remove(root).close();
}
