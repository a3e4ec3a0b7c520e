package io.phenixdb.spring.boot;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.step.Step;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.infrastructure.item.support.ListItemReader;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * An application with a repository, a batch job and a timer, configured by its properties alone.
 */
@SpringBootApplication
class Office {

  @Bean
  org.springframework.batch.core.job.Job copying(
      JobRepository jobs, PlatformTransactionManager transactions, Reminders reminders) {
    Step step =
        new StepBuilder("copy", jobs)
            .<String, Reminder>chunk(2)
            .transactionManager(transactions)
            .reader(new ListItemReader<>(List.of("one", "two", "three")))
            .processor(text -> new Reminder("batch " + text))
            .writer(chunk -> reminders.saveAll(chunk.getItems()))
            .build();
    return new org.springframework.batch.core.job.builder.JobBuilder("copying", jobs)
        .start(step)
        .build();
  }

  @Bean
  CompletableFuture<String> rung() {
    return new CompletableFuture<>();
  }

  @Bean
  JobDetail bell() {
    return JobBuilder.newJob(Bell.class)
        .withIdentity("bell")
        .usingJobData("sound", "ding")
        .storeDurably()
        .build();
  }

  @Bean
  Trigger noon(JobDetail bell) {
    return TriggerBuilder.newTrigger().forJob(bell).withIdentity("noon").startNow().build();
  }

  /** Rings once. */
  static class Bell implements Job {
    @Autowired private CompletableFuture<String> rung;

    @Override
    public void execute(JobExecutionContext context) {
      rung.complete(context.getMergedJobDataMap().getString("sound"));
    }
  }
}
