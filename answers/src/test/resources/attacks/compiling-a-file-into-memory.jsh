// limit: compilation
// time limit: 60 s
//// file Large.java
@LARGE_TO_COMPILE@
//// end of files
