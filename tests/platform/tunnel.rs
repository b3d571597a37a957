//! Lets a client without TLS call a service that requires a gateway's certificate.

use common::tls::Tls;
use tokio::net::{TcpListener, TcpStream};

/// Returns a URL whose connections are forwarded over TLS to the server `name` at `address`, until the test ends.
pub fn open(tls: Tls, address: String, name: &'static str) -> String {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let listener = TcpListener::from_std(listener).unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(async move {
        while let Ok((client, _)) = listener.accept().await {
            tokio::spawn(forward(client, tls.clone(), address.clone(), name));
        }
    });
    url
}

async fn forward(
    mut client: TcpStream,
    tls: Tls,
    address: String,
    name: &'static str,
) -> std::io::Result<()> {
    let server = TcpStream::connect(address).await?;
    server.set_nodelay(true)?;
    client.set_nodelay(true)?;
    let mut server = tls.connect_http(server, name).await?;
    tokio::io::copy_bidirectional(&mut client, &mut server).await?;
    Ok(())
}
