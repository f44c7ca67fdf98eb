package quorumbook.labs;

/**
 * What a check earns although it has not passed: {@code right / of} of its share.
 *
 * @param open whether trouble of the machine or a mistake in the exercise kept the grader from deciding the rest
 */
public record PartialShare(int right, int of, boolean open) {
    public PartialShare {
        if (of < 1 || right < 0 || right > of) {
            throw new IllegalArgumentException("%d of %d is not a part of a share.".formatted(right, of));
        }
    }
}
