import Foundation
import Glibc
import Synchronization

/// No port could be had.
public struct NoFreePort: Error {}

/// Below the ports of outgoing connections: one of those could take a server's port while the server starts or lies killed.
///
/// The test processes that `deploy/test` runs side by side each get a share of them, as `FIRST-LAST`.
private let serverPorts: Range<Int> = {
    let share = ProcessInfo.processInfo.environment["ZVONOK_TEST_FREE_PORTS"]?.split(separator: "-").compactMap { Int($0) }
    guard let share, share.count == 2 else { return 16_000..<18_000 }
    return share[0]..<share[1] + 1
}()
/// Ports are given in turn, so that two tests never get the same; two runs begin at different places.
private let turn: Atomic<Int> = Atomic(Int.random(in: 0..<serverPorts.count))

/// Ports of 127.0.0.1 that nobody listens at, each a different one.
public func freePorts(_ count: Int) throws -> [Int] {
    try (0..<count).map { _ in
        for _ in serverPorts {
            let port = serverPorts.lowerBound + turn.add(1, ordering: .relaxed).newValue % serverPorts.count
            if isFree(port: port) { return port }
        }
        throw NoFreePort()
    }
}

/// Whether a server could listen at this port of 127.0.0.1 just now.
public func isFree(port: Int) -> Bool {
    // A program that another test starts meanwhile must not inherit the port.
    let door = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
    defer { close(door) }
    var address = sockaddr_in()
    address.sin_family = sa_family_t(AF_INET)
    address.sin_addr.s_addr = UInt32(0x7F00_0001).bigEndian
    address.sin_port = UInt16(port).bigEndian
    return withUnsafePointer(to: &address) { pointer in
        pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { bind(door, $0, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0 }
    }
}
