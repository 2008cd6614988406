/** Tests of passwords, ACL users and TLS. */
package io.vedette.tests.process.security;
