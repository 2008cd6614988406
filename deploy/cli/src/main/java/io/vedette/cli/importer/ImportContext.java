package io.vedette.cli.importer;

import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.cli.importer.destination.ImportConfirmation;
import io.vedette.cli.importer.destination.ParallelKeyWriter;
import io.vedette.cli.importer.destination.TargetLimits;
import io.vedette.cli.importer.source.ImportSource;
import io.vedette.cli.importer.value.ModuleData;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * The state shared by all parts of an import.
 *
 * @param target the connection for reads from the target
 * @param log receives messages for the operator
 */
record ImportContext(
    ImportOptions options,
    ImportSource source,
    ReconnectingClient target,
    TargetLimits limits,
    ImportConfirmation confirmation,
    ModuleData modules,
    ImportProgress progress,
    Consumer<String> log) {

  ParallelKeyWriter newWriter() {
    return new ParallelKeyWriter(target.endpoint(), limits, confirmation);
  }

  void report(String format, Object... arguments) {
    log.accept(String.format(Locale.ROOT, format, arguments));
  }
}
