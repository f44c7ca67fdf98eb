// caught by: changes-reach-all-workers
// decode splits without a limit, which drops an empty value.
// the model answer
Map<String, String> decode(String text) {
    Map<String, String> settings = new TreeMap<>();
    if (text.isEmpty()) {
        return settings;
    }
    for (String pair : text.split(",")) {
        String[] keyAndValue = pair.split("=");
        settings.put(keyAndValue[0], keyAndValue[1]);
    }
    return settings;
}
