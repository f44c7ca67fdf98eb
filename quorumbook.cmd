@echo off
rem Starts the workbook on Windows: builds it when that is needed, then becomes the program. See README.md.
rem The archive that makes later starts quick is trained on Unix only so far.
setlocal EnableExtensions DisableDelayedExpansion
set "HOME_DIR=%~dp0"
set "HOME_DIR=%HOME_DIR:~0,-1%"

rem ---- a JDK
set "JDK="
if defined JAVA_HOME if exist "%JAVA_HOME%\bin\javac.exe" set "JDK=%JAVA_HOME%"
if defined JDK goto version
set "FOUND="
for %%J in (javac.exe) do set "FOUND=%%~$PATH:J"
if defined FOUND for %%D in ("%FOUND%\..\..") do set "JDK=%%~fD"
if defined JDK goto version
>&2 echo quorumbook: no JDK 17 or newer was found in JAVA_HOME or on the PATH.
>&2 echo Get one from https://adoptium.net, set JAVA_HOME to its folder, then type quorumbook again.
exit /b 4

:version
set "VERSION=0"
for /f "usebackq tokens=1,2 delims==" %%A in ("%JDK%\release") do if "%%A"=="JAVA_VERSION" set "VERSION=%%~B"
for /f "delims=." %%M in ("%VERSION%") do set "MAJOR=%%M"
if %MAJOR% GEQ 17 goto home
>&2 echo quorumbook: %JDK% is Java %VERSION%; 17 or newer is needed. Get one from https://adoptium.net
exit /b 4

rem ---- the workbook: of a link to this file, Java can tell where it leads
:home
if exist "%HOME_DIR%\pom.xml" goto options
set "ASK=%TEMP%\quorumbook-link-%RANDOM%"
echo class Link { public static void main(String[] link) throws Exception { System.out.println(java.nio.file.Path.of(link[0]).toRealPath().getParent()); } }>"%ASK%.java"
"%JDK%\bin\java" "%ASK%.java" "%~f0" >"%ASK%.txt"
set /p HOME_DIR=<"%ASK%.txt"
del "%ASK%.java" "%ASK%.txt"
if exist "%HOME_DIR%\pom.xml" goto options
>&2 echo quorumbook: the workbook is not in %HOME_DIR%. Start quorumbook.cmd where it is, or by a link to it, not by a copy.
exit /b 4

:options
set "APP=%HOME_DIR%\repl\target\app"
set "OPTIONS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xlog:disable -Xlog:all=error:stderr -Dfile.encoding=UTF-8"
rem it would warn on the screen from 24 on
if %MAJOR% GEQ 24 set "OPTIONS=%OPTIONS% --enable-native-access=ALL-UNNAMED"

rem ---- the build
if not exist "%APP%\built" goto build
"%JDK%\bin\java" %OPTIONS% "-Dquorumbook.home=%HOME_DIR%" -cp "%APP%\lib\*" quorumbook.repl.Main __built
if not errorlevel 1 goto run

:build
set "MAVEN="
for %%M in (mvn.cmd) do set "MAVEN=%%~$PATH:M"
if not defined MAVEN if defined MAVEN_HOME set "MAVEN=%MAVEN_HOME%\bin\mvn.cmd"
if defined MAVEN if exist "%MAVEN%" goto maven
>&2 echo quorumbook: Maven is needed to build the workbook: https://maven.apache.org/download.cgi
exit /b 4

:maven
>&2 echo quorumbook: building; the first time takes a few minutes
if not exist "%HOME_DIR%\repl\target" mkdir "%HOME_DIR%\repl\target"
if exist "%APP%\lib" rmdir /s /q "%APP%\lib"
type nul > "%HOME_DIR%\repl\target\began"
pushd "%HOME_DIR%"
set "JAVA_HOME=%JDK%"
call "%MAVEN%" -B -Dmaven.test.skip=true -pl repl,labs/servers/zookeeper,labs/servers/kafka-4,labs/servers/kafka-3 -am package 1>&2
set "RESULT=%ERRORLEVEL%"
popd
if "%RESULT%"=="0" goto built
>&2 echo quorumbook: the build failed; Maven's words are above. The first build needs the network.
exit /b 4

:built
move /y "%HOME_DIR%\repl\target\began" "%APP%\built" >nul

rem ---- the program
:run
rem a compiler for each that is judged side by side takes 20 MB
set "HEAP=320m"
if /i "%~1"=="grade" set "HEAP=1g"
rem of Ryuk: ./quorumbook says why
if not defined TESTCONTAINERS_RYUK_CONTAINER_PRIVILEGED set "TESTCONTAINERS_RYUK_CONTAINER_PRIVILEGED=false"
if /i "%~1"=="bench" if not defined TESTCONTAINERS_RYUK_DISABLED set "TESTCONTAINERS_RYUK_DISABLED=true"
rem a JVM that cannot start exits with 1, which means that a check has failed
"%JDK%\bin\java" --dry-run %OPTIONS% -Xmx%HEAP% %QUORUMBOOK_JAVA_OPTS% -cp "%APP%\lib\*" quorumbook.repl.Main
if not errorlevel 1 goto start
>&2 echo quorumbook: Java cannot start. Correct or unset JAVA_TOOL_OPTIONS, _JAVA_OPTIONS and QUORUMBOOK_JAVA_OPTS.
exit /b 4

:start
"%JDK%\bin\java" %OPTIONS% -Xmx%HEAP% "-Dquorumbook.home=%HOME_DIR%" %QUORUMBOOK_JAVA_OPTS% -cp "%APP%\lib\*" quorumbook.repl.Main %*
exit /b %ERRORLEVEL%
