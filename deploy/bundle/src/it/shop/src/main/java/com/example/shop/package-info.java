/** An application that uses Redis through Spring Boot and Redisson. */
package com.example.shop;
