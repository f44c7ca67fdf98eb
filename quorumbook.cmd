@echo off
rem Starts the workbook on Windows, from a clone or from a package. A clone is built first when that is needed.
rem The archive that makes later starts quick is trained on Unix only so far.
setlocal EnableExtensions DisableDelayedExpansion
set "SCRIPT=%~f0"
call :home "%~dp0."

rem ---- a JDK
set "JDK="
set "OLD_JDK="
set "CANDIDATE=%HOME_DIR%\runtime"
call :try
set "CANDIDATE=%JAVA_HOME%"
if not defined JDK call :try
if defined JDK goto link
rem Oracle's javapath folder and the shims of Scoop are not inside their JDK, so java is asked.
set "CANDIDATE="
for /f "tokens=1,2,*" %%A in ('java -XshowSettings:properties -version 2^>^&1') do if "%%A"=="java.home" set "CANDIDATE=%%C"
call :try
if defined JDK goto link
rem An older Java may hide a JDK that is later on the PATH, or in an installer's usual folder.
set "FOLDERS=%PATH:"=%"
for %%D in ("%FOLDERS:;=" "%") do call :try_folder "%%~D\.."
for %%V in (Java "Eclipse Adoptium" Microsoft Zulu "Amazon Corretto" BellSoft) do call :try_below "%ProgramFiles%\%%~V"
call :try_below "%LOCALAPPDATA%\Programs\Eclipse Adoptium"
call :try_below "%USERPROFILE%\.jdks"
if defined JDK goto link
>&2 echo quorumbook: no JDK 17 or newer was found in JAVA_HOME, on the PATH or in Program Files. A JRE is not enough.
if defined OLD_JDK echo quorumbook: "%OLD_JDK%" is Java %VERSION%; 17 or newer is needed. 1>&2
>&2 echo If you have one elsewhere, set JAVA_HOME to its folder.
>&2 echo Otherwise install one with "winget install EclipseAdoptium.Temurin.21.JDK" or from https://adoptium.net.
>&2 echo Then open a new terminal and start Quorumbook again.
exit /b 4

:try_below
if not exist "%~1" exit /b 0
pushd "%~1"
for /d %%J in (*) do call :try_folder "%%~fJ"
popd
exit /b 0

:try_folder
set "CANDIDATE=%~f1"
if not defined JDK call :try
exit /b 0

rem ---- sets JDK and MAJOR if CANDIDATE is a JDK 17 or newer, and OLD_JDK if it is an older one
:try
if not defined CANDIDATE exit /b 0
if not exist "%CANDIDATE%\bin\javac.exe" exit /b 0
set "VERSION=0"
for /f "usebackq tokens=1,2 delims==" %%A in ("%CANDIDATE%\release") do if "%%A"=="JAVA_VERSION" set "VERSION=%%~B"
for /f "delims=.-+" %%M in ("%VERSION%") do set "MAJOR=%%M"
if %MAJOR% GEQ 17 set "JDK=%CANDIDATE%"
if %MAJOR% LSS 17 set "OLD_JDK=%CANDIDATE%"
exit /b 0

rem ---- sets HOME_DIR from the folder of this script, which a package has at its top and in bin
:home
set "HOME_DIR=%~f1"
if exist "%~f1\..\lib\class-path" for %%D in ("%~f1\..") do set "HOME_DIR=%%~fD"
exit /b 0

rem ---- the workbook: of a link to this file, Java can tell where it leads
:link
if exist "%HOME_DIR%\lessons\syllabus.yaml" goto options
set "ASK=%TEMP%\quorumbook-link-%RANDOM%"
echo class Link { public static void main(String[] link) throws Exception { System.out.println(java.nio.file.Path.of(link[0]).toRealPath().getParent()); } }>"%ASK%.java"
"%JDK%\bin\java" "%ASK%.java" "%SCRIPT%" >"%ASK%.txt"
set /p LINKED=<"%ASK%.txt"
del "%ASK%.java" "%ASK%.txt"
call :home "%LINKED%"
if exist "%HOME_DIR%\lessons\syllabus.yaml" goto options
>&2 echo quorumbook: the workbook is not in "%HOME_DIR%". Start quorumbook.cmd where it is, or by a link to it, not by a copy.
exit /b 4

:options
set "APP=%HOME_DIR%\repl\target\app"
set "OPTIONS=-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=160m -XX:+UseSerialGC -Xlog:disable -Xlog:all=error:stderr -Dfile.encoding=UTF-8"
rem it would warn on the screen from 24 on
if %MAJOR% GEQ 24 set "OPTIONS=%OPTIONS% --enable-native-access=ALL-UNNAMED"

if not exist "%HOME_DIR%\lib\class-path" goto clone
set "APP=%HOME_DIR%"
goto run

rem ---- the build
:clone
if not exist "%APP%\built" goto build
"%JDK%\bin\java" %OPTIONS% "-Dquorumbook.home=%HOME_DIR%" -cp "%APP%\lib\*" quorumbook.repl.Main __built
if not errorlevel 1 goto run
rem Java also exits with 1 if it cannot start or cannot read this folder, and no build mends that.
if not exist "%APP%\lib\quorumbook-cli-*.jar" goto build
"%JDK%\bin\java" --dry-run %OPTIONS% -cp "%APP%\lib\*" quorumbook.repl.Main >nul 2>&1
if errorlevel 1 goto cannot_start

:build
set "JAVA_HOME=%JDK%"
set "SETTINGS="
set "MAVEN="
for %%M in (mvn.cmd) do set "MAVEN=%%~$PATH:M"
if not defined MAVEN if defined MAVEN_HOME set "MAVEN=%MAVEN_HOME%\bin\mvn.cmd"
if not exist "%MAVEN%" goto wrapper
for %%M in ("%MAVEN%\..\..") do set "INSTALLED=%%~fM"
set "TOO_OLD="
for %%V in (3.3 3.5 3.6.0 3.6.1 3.6.2) do if exist "%INSTALLED%\lib\maven-core-%%V*.jar" set "TOO_OLD=yes"
if not defined TOO_OLD goto maven
rem its mirror or proxy may be needed
if exist "%INSTALLED%\conf\settings.xml" set SETTINGS=-gs "%INSTALLED%\conf\settings.xml"

:wrapper
set "MAVEN=%HOME_DIR%\mvnw.cmd"
if exist "%MAVEN%" goto maven
>&2 echo quorumbook: Maven 3.6.3 or newer is needed to build the workbook: https://maven.apache.org/download.cgi
exit /b 4

:maven
>&2 echo quorumbook: building; the first time takes a few minutes
if not exist "%HOME_DIR%\repl\target" mkdir "%HOME_DIR%\repl\target"
if exist "%APP%\built" del "%APP%\built"
if exist "%APP%\lib" rmdir /s /q "%APP%\lib"
if exist "%HOME_DIR%\repl\target\began" call :discard_unfinished_build
type nul > "%HOME_DIR%\repl\target\began"
pushd "%HOME_DIR%"
call "%MAVEN%" %SETTINGS% -B -Dmaven.test.skip=true -Dmaven.compiler.failOnWarning=false -Djavac.doclint=none -pl repl/cli,labs/servers/zookeeper,labs/servers/kafka-4,labs/servers/kafka-3 -am package 1>&2
set "RESULT=%ERRORLEVEL%"
popd
if "%RESULT%"=="0" goto built
>&2 echo quorumbook: the build failed; the first ERROR line above gives the cause. The first build needs the network.
>&2 echo Maven ignores http_proxy and https_proxy. Name a proxy or a mirror in "%USERPROFILE%\.m2\settings.xml".
call :advise_on_path
exit /b 4

rem ---- any file that it wrote may be incomplete, and Maven would take that for current
:discard_unfinished_build
pushd "%HOME_DIR%"
for /d %%M in (lessons labs\* labs\servers\* repl\*) do if exist "%%M\target" rmdir /s /q "%%M\target"
popd
if exist "%APP%" rmdir /s /q "%APP%"
exit /b 0

:built
move /y "%HOME_DIR%\repl\target\began" "%APP%\built" >nul

rem ---- the program
:run
rem a compiler for each that is judged side by side takes 20 MB
set "HEAP=320m"
if /i "%~1"=="grade" set "HEAP=1g"
if /i "%~1"=="worker" set "HEAP=1g"
rem of Ryuk: ./quorumbook says why
if not defined TESTCONTAINERS_RYUK_CONTAINER_PRIVILEGED set "TESTCONTAINERS_RYUK_CONTAINER_PRIVILEGED=false"
rem a JVM that cannot start exits with 1, which means that a check has failed
"%JDK%\bin\java" --dry-run %OPTIONS% -Xmx%HEAP% %QUORUMBOOK_JAVA_OPTS% -cp "%APP%\lib\*" quorumbook.repl.Main
if not errorlevel 1 goto start

rem ---- if Java starts without the user's options, they are the cause
:cannot_start
set "JAVA_TOOL_OPTIONS="
set "_JAVA_OPTIONS="
set "JDK_JAVA_OPTIONS="
"%JDK%\bin\java" --dry-run %OPTIONS% -cp "%APP%\lib\*" quorumbook.repl.Main >nul 2>&1
if errorlevel 1 goto cannot_load
>&2 echo quorumbook: Java cannot start. Correct or unset JAVA_TOOL_OPTIONS, _JAVA_OPTIONS, JDK_JAVA_OPTIONS and QUORUMBOOK_JAVA_OPTS.
exit /b 4

:cannot_load
>&2 echo quorumbook: Java cannot load the workbook from "%HOME_DIR%".
call :advise_on_path
if not defined UNUSUAL echo Its files may be damaged. Unpack the package again, or in a clone delete repl\target. 1>&2
exit /b 4

rem ---- Java reads its command line in the code page of the system locale, see JDK-8124977
:advise_on_path
set "UNUSUAL="
for /f "delims=abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789\:._-+ " %%C in ("%HOME_DIR%") do set "UNUSUAL=yes"
if not defined UNUSUAL exit /b 0
>&2 echo Java cannot use a path with characters that the system locale of Windows lacks, such as Chinese ones on English Windows.
>&2 echo Move this folder to a path of English letters, such as C:\quorumbook.
exit /b 0

:start
"%JDK%\bin\java" %OPTIONS% -Xmx%HEAP% "-Dquorumbook.home=%HOME_DIR%" %QUORUMBOOK_JAVA_OPTS% -cp "%APP%\lib\*" quorumbook.repl.Main %*
exit /b %ERRORLEVEL%
