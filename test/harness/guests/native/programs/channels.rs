//! Rust's threads, channels, sockets and files.
use std::net::{TcpListener, TcpStream};
use std::{fs, io, sync::mpsc, thread, time::Duration};

fn main() -> io::Result<()> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let address = listener.local_addr()?;
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || {
        let (mut stream, _) = listener.accept().unwrap();
        sender.send(io::copy(&mut stream, &mut io::sink()).unwrap())
    });
    println!("{:?}", receiver.recv_timeout(Duration::from_millis(5)));
    fs::copy("channels.rs", "copy")?;
    io::copy(&mut fs::File::open("copy")?, &mut TcpStream::connect(address)?)?;
    println!("{:?} {:?}", receiver.recv(), receiver.recv());
    Ok(())
}
