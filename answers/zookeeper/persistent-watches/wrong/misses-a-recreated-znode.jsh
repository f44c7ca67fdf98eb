// caught by: cache-reloads-after-a-disconnection
// CuratorCache does not report a znode that comes back with the same version.
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.retry.RetryForever;

CuratorCache cache;

void startCache(String root) {
    CuratorFramework client = CuratorFrameworkFactory.newClient(
            connectString(), new RetryForever(100));
    client.start();
    cache = CuratorCache.build(client, root);
    cache.listenable().addListener((type, before, after) -> {
        Map<String, String> values = new TreeMap<>();
        cache.stream()
                .filter(znode -> !znode.getPath().equals(root))
                .forEach(znode -> values.put(
                        znode.getPath().substring(root.length() + 1),
                        new String(znode.getData())));
        report("cache", values);
    });
    cache.start();
}

void stopCache(String root) {
    cache.close();
}
