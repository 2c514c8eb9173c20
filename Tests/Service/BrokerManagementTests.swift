import Foundation
import Support
import Testing

@testable import Service

@Suite("The broker's management hosts") struct BrokerManagementTests {
    private struct Away: Error {}

    @Test("one address names several hosts, which share user and password") func list() throws {
        let management = try BrokerManagement(address: "https://admin:p%40ss@mq1:15671, mq2,[::1]:15673/")
        expectEqual(management.hosts.map(\.string), ["https://mq1:15671", "https://mq2", "https://[::1]:15673"])
        expectEqual(management.authorization, "Basic " + Data("admin:p@ss".utf8).base64EncodedString())
    }

    @Test(
        "what is no such address is refused by the key's name, without its password",
        arguments: [
            "mq1:15672", "amqp://a:hidden@mq1", "http://a:hidden@mq1,", "http://a:hidden@mq1:port", "http://a:hidden@mq1,http://a:b@mq2",
            "http://a:hidden@mq1,http://mq2",
        ])
    func refused(address: String) throws {
        let refusal = try #require(throws: ConfigurationRefused.self) { try BrokerManagement(address: address) }
        #expect(refusal.description.contains("rabbitmq.management") && !refusal.description.contains("hidden"))
    }

    @Test("hosts are asked in turn, and the one that answered is asked first from then on") func turn() async throws {
        let management = try BrokerManagement(address: "http://a:b@mq1,mq2,mq3")
        var asked: [String?] = []
        for living in ["mq2", "mq2", "mq1"] {
            try await management.ask { host in
                asked.append(host.host)
                if host.host != living { throw Away() }
            }
        }
        expectEqual(asked, ["mq1", "mq2", "mq2", "mq2", "mq3", "mq1"])
    }

    @Test("when none answers, the error names each") func none() async throws {
        let management = try BrokerManagement(address: "http://a:hidden@mq1:1,mq2:2")
        let failure = try await #require(throws: BrokerManagement.Failure.self) { try await management.ask { _ -> Int in throw Away() } }
        expectEqual(failure.description, "http://mq1:1: Away(); http://mq2:2: Away()")
    }
}
