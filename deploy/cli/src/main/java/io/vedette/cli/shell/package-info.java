/** Runs the commands of {@code vedette cli} and prints their replies. */
package io.vedette.cli.shell;
