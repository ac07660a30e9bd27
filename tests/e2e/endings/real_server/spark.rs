//! Apache Spark, through `spark-submit`.

use super::Check;
use crate::shell::Shell;

pub const CHECKS: &[Check] =
    &[("slow-worker", a_backup_beats_the_straggler), ("wrong-answer", deals_the_same_rows_again)];

pub fn start(shell: &mut Shell) {
    shell.set("SPARK_LOCAL_IP", "127.0.0.1");
    shell.set("SPARK_LOCAL_HOSTNAME", "127.0.0.1");
    shell.set("SPARK_CONF_DIR", shell.run("pwd"));
    shell.set("SPARK_WORKER_DIR", shell.run("echo $PWD/work"));
    shell.set("SPARK_SCALA_VERSION", "2.13");
}

fn job(shell: &Shell, master: &str, lines: &str) {
    shell.write("spark-defaults.conf", &format!("spark.master {master}\nspark.ui.enabled false\n"));
    let session = "from pyspark.sql import SparkSession\nspark = SparkSession.builder.getOrCreate()";
    shell.write("job.py", &format!("{session}\n{lines}\nspark.stop()"));
}

/// Adds up 20 squares. The first attempt at the last one is the straggler.
const SQUARES: &str = "import os, pyspark, time
straggle, log = int(os.environ['STRAGGLE']), os.path.abspath('attempts.log')
def square(number):
    attempt = pyspark.TaskContext.get().attemptNumber()
    if number == 20:
        with open(log, 'a') as file: print(attempt, file=file)
        if attempt == 0: time.sleep(straggle)
    return number * number, attempt
squares, attempts = zip(*spark.sparkContext.parallelize(range(1, 21), 20).map(square).collect())
print(f'sum {sum(squares)} from attempt {attempts[-1]}, started: {open(log).read().split()}')";

fn a_backup_beats_the_straggler(shell: &mut Shell, code: &str) {
    let master = format!("spark://127.0.0.1:{}", shell.port("MASTER"));
    job(shell, &master, SQUARES);
    shell.write("cluster.conf", "spark.master.rest.enabled false");
    let start = |class: &str, host: &str| {
        format!(
            "spark-class org.apache.spark.deploy.{class} --host {host} --webui-port 0 --properties-file cluster.conf"
        )
    };
    shell.start("master", &format!("{} --port $MASTER", start("master.Master", "127.0.0.1")));
    shell.wait_for("cat master.log", "ALIVE");
    // Spark only starts a backup on a host with another name.
    for (name, host) in [("oslo", "127.0.0.1"), ("lima", "localhost")] {
        shell.start(name, &format!("{} --cores 1 --memory 1g {master}", start("worker.Worker", host)));
        shell.wait_for(&format!("cat {name}.log"), "Successfully registered");
    }
    shell.prints("STRAGGLE=30 spark-submit job.py", "sum 2870 from attempt 0, started: ['0']");
    // This straggler is slower still, so that the backup also wins on a busy machine.
    shell.prints(&format!("export STRAGGLE=180\n{code}"), "sum 2870 from attempt 1,");
}

fn deals_the_same_rows_again(shell: &mut Shell, code: &str) {
    let (setting, value) = code.trim().split_once('=').expect("a setting");
    let lines = format!(
        "def deal(*rows): return spark.sql(f'SELECT explode(array{{rows}})').repartition(2).rdd.glom().collect()
def is_same(): return deal(1, 2, 3, 4) == deal(2, 1, 4, 3)
default = is_same()
spark.conf.set('{setting}', 'false')
off = is_same()
spark.conf.set('{setting}', '{value}')
print('same rows:', default, off, is_same())"
    );
    job(shell, "local", &lines);
    shell.prints("spark-submit job.py", "same rows: True False True");
}
