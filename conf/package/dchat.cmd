@echo off
rem Starts the DChat client on Windows. Needs Java 25 or newer, and dchat.jar beside this file.
setlocal
set "jar=%~dp0dchat.jar"
if not exist "%jar%" for %%f in ("%~dp0dchat-*.jar") do set "jar=%%f"
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java.exe"
rem The dots stand for the quotes in: openjdk version "25.0.1"
"%java%" -version 2>&1 | findstr /r /c:"version .2[5-9]" /c:"version .[3-9][0-9]" >nul
if errorlevel 1 (
  echo dchat: needs Java 25 or newer. Install it from https://adoptium.net, or set JAVA_HOME. 1>&2
  exit /b 1
)
rem Only the second JIT compiler uses the processor's SHA-256, with which backups are checked.
set "level=1"
if "%~1"=="backup" set "level=4"
rem With jdk.console, the client can tell a console from a pipe.
"%java%" -XX:+UseSerialGC -XX:TieredStopAtLevel=%level% -Djdk.console=java.base %DCHAT_JAVA_OPTS% -jar "%jar%" %*
exit /b %errorlevel%
