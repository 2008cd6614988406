package io.vedette.tests.application;

/**
 * A running test application. It works until it is told to finish, and continues after errors that
 * a user of its client library would consider transient.
 */
interface Application extends AutoCloseable {

  /**
   * Returns the number of work items that the database has confirmed. Thread-safe.
   *
   * @throws AssertionError if the application has failed
   */
  long progress();

  /**
   * Completes pending work and compares the application's records with the database.
   *
   * @return a one-line summary
   * @throws AssertionError if they differ
   */
  String finish();

  /** Stops the application immediately. */
  @Override
  void close();
}
