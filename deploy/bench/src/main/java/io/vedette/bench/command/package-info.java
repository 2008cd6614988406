/**
 * The {@code vedette bench} command and its subcommands, which parse options and print results as
 * text or JSON. Start with {@link io.vedette.bench.command.BenchCommand}.
 */
package io.vedette.bench.command;
