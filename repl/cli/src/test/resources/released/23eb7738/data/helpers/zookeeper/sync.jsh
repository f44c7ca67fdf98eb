String utf8(byte[] data) { return data == null ? "" : new String(data, StandardCharsets.UTF_8); }
