// caught by: transfer-works
// It writes the new balance as an int, which overflows.
// the model answer
Op setBalance(String account, long balance, Stat stat) {
    return Op.setData(account, ("" + (int) balance).getBytes(), stat.getVersion());
}
