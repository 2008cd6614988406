package io.vedette.control.message;

/**
 * The state of a running process that cannot serve.
 *
 * @param reason the cause, for operators only
 */
public record ProcessProblem(String reason) {}
