# Load time, CPU cost and search time of the web console
#
# Runs a single member and Chromium. Takes about two and a half minutes.

option keys 1000000 'keys to search'

main() {
  build_balsa
  # Reuses the browser driver of the console's tests.
  "$jdk/bin/javac" -proc:none -nowarn -d "$scratch/classes" -classpath "$app/lib/*" \
    "$tree"/server/app/src/test/java/io/balsa/server/console/{Chromium,BrowserPage,ConsoleMeasurement}.java
  size=1 start_balsa "$port" limits.txn_operations_max=1000
  await_ready "127.0.0.1:$port"
  machine
  "$jdk/bin/java" -classpath "$scratch/classes:$app/lib/*" \
    io.balsa.server.console.ConsoleMeasurement "http://127.0.0.1:$port" "${members[0]}" "${opt[keys]}"
}
