// A source file from an editor: a package line, a chain, else and an annotation on their own lines, classes in any order.
package shop.stock;

@SuppressWarnings("unused")
public class Stocktaking implements Shelves.Filler {
    @Override
    public void fill(String path, String value) throws Exception {
        if (zk.exists(path, false) == null) {
            zk.create(path, value.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        else {
            zk.setData(path, value.getBytes(), -1);
        }
    }

    public static void main(String[] arguments) throws Exception {
        Shelves.stock(new Stocktaking());
    }
}

class Shelves {
    interface Filler {
        void fill(String path, String value) throws Exception;
    }

    static void stock(Filler filler) throws Exception {
        String shelf = given("root")
                .concat("/" + given("stock"));
        filler.fill(shelf, "");
        filler.fill(shelf + "/" + given("apples"), given("applecount"));
        filler.fill(shelf + "/" + given("pears"), given("pearcount"));
        filler.fill(shelf, given("crates"));
        org.apache.zookeeper.ZKUtil.deleteRecursive(zk, given("root") + "/" + given("old"));
    }
}
