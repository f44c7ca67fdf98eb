// caught by: invalid-records-are-parked
// It parks a record that has no key with the key "null".
// the model answer
ProducerRecord<String, String> deadLetter(String deadLetters,
        ConsumerRecord<String, String> failed) {
    var letter = new ProducerRecord<>(deadLetters, String.valueOf(failed.key()), failed.value());
    letter.headers().add("origin-topic", utf8(failed.topic()));
    letter.headers().add("origin-partition", utf8(failed.partition()));
    letter.headers().add("origin-offset", utf8(failed.offset()));
    return letter;
}
