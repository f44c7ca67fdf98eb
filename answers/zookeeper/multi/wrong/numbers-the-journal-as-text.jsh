// caught by: transfer-works
// It numbers its entries from the last name in alphabetical order, where 9 comes after 10.
// the model answer
Op journalEntry(String bank, String text) throws Exception {
    TreeSet<String> names = new TreeSet<>(zk.getChildren(bank + "/journal", false));
    names.removeIf(name -> !name.startsWith("tx-"));
    int next = names.isEmpty() ? 1 : Integer.parseInt(names.last().substring(3)) + 1;
    return Op.create(bank + "/journal/tx-" + next, text.getBytes(),
            ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
}
