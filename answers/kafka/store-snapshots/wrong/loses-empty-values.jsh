// caught by: earlier-promises-hold
// It splits a snapshot without a limit, which drops an empty value.
// the model answer
record Snapshot(long nextOffset, Map<String, String> values, Map<String, Boolean> results) {
    String encode() {
        var text = new StringBuilder().append(nextOffset);
        for (String key : values.keySet()) text.append(";value," + key + "," + values.get(key));
        for (String id : results.keySet()) text.append(";result," + id + "," + results.get(id));
        return text.toString();
    }

    static Snapshot decode(String text) {
        String[] entries = text.split(";");
        Map<String, String> values = new HashMap<>();
        Map<String, Boolean> results = new HashMap<>();
        for (int i = 1; i < entries.length; i++) {
            String[] parts = entries[i].split(",");
            if (parts[0].equals("value")) {
                values.put(parts[1], parts[2]);
            } else {
                results.put(parts[1], Boolean.parseBoolean(parts[2]));
            }
        }
        return new Snapshot(Long.parseLong(entries[0]), values, results);
    }
}
