package io.vedette.drill.check;

/** One observation that fails a check. */
public record Violation(Check check, String detail) {}
