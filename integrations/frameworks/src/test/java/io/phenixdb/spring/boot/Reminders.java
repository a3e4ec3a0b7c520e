package io.phenixdb.spring.boot;

import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;

interface Reminders extends JpaRepository<Reminder, Long> {
  List<Reminder> findByTextStartingWithOrderById(String start);
}
