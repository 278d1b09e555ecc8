//! Rust's panics, locks and child processes.
use std::process::Command;
use std::sync::{Condvar, Mutex};
use std::{thread, time::Duration};

static COUNT: Mutex<u32> = Mutex::new(0);

fn main() {
    let waited = Condvar::new().wait_timeout_while(COUNT.lock().unwrap(), Duration::from_millis(2), |_| true);
    println!("{}", waited.unwrap().1.timed_out());
    let failing = thread::spawn(|| {
        let _held = COUNT.lock();
        panic!("while it holds the lock");
    });
    println!("{} {}", failing.join().is_err(), COUNT.is_poisoned());
    println!("{:?}", Command::new("sh").args(["-c", "echo out; echo err >&2; exit 2"]).output());
    println!("{:?}", Command::new("./none").status());
}
