//! A server that remembers nothing, and panics at the third request after a restart.
use std::io::{Read, Write};
use std::{env, fs, net::TcpListener, thread, time::Duration};

fn warm_up(start: i32) -> i32 {
    thread::sleep(Duration::from_millis(250));
    start * 10
}

fn main() {
    let start = if fs::create_dir("/data/started").is_ok() { 1 } else { 2 };
    thread::spawn(move || warm_up(start)).join().unwrap();
    let server = TcpListener::bind(format!("0.0.0.0:{}", env::args().nth(1).unwrap())).unwrap();
    for (requests, mut client) in server.incoming().flatten().enumerate() {
        let _ = client.read(&mut [0; 2048]);
        assert!(start == 1 || requests < 2);
        let _ = client.write(b"HTTP/1.0 200 OK\r\n\r\n{\"value\":null}");
    }
}
