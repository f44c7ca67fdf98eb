// caught by: lookup-lists-the-living
// lookup keeps only what comes before the second colon of an address.
// the model answer
List<String> lookup(String service) throws Exception {
    List<String> addresses = new ArrayList<>();
    for (String child : zk.getChildren(service, false)) {
        String address = readAddress(service + "/" + child, new Stat());
        if (address != null) {
            String[] parts = address.split(":");
            addresses.add(parts.length > 2 ? parts[0] + ":" + parts[1] : address);
        }
    }
    return addresses;
}
