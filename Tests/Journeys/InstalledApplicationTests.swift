import Foundation
import HTTPTypes
import Hummingbird
import NIOCore
import Service
import Support
import Testing

@testable import Access
@testable import Journal
@testable import Notifier
@testable import Web

/// Telephones remember the addresses of the worker and of the manifests, and fetch them again after every release.
@Suite("Installed applications") struct InstalledApplicationTests {
    private struct Manifest: Decodable {
        struct Icon: Decodable { let src: String }

        let id: String
        let icons: [Icon]
    }

    @Test("BY-17: the worker keeps its address, and the files it names are served")
    func worker() async throws {
        try await withClient(of: NotifierService.self) { client in
            let worker = try await client.execute(uri: "/notifier/assets/worker.js", method: .get)
            expect(worker.headers[.serviceWorkerAllowed] == "/" && worker.headers[.cacheControl] == "no-cache")
            let text = String(buffer: worker.body)
            let named = text.matches(of: /"(\/notifier\/assets\/[^"]+)"/).map { String($0.output.1) }
            #expect(named.count >= 4 && !text.contains("[[asset"))
            #expect(named.contains { $0.hasPrefix("/notifier/assets/worker-push.") })
            for address in named {
                try await expectEqual(client.execute(uri: address, method: .get).status, .ok, "\(address)")
            }
        }
    }

    @Test("BY-17: cabinet, gradebook and roll call are three applications, whose manifests keep their addresses")
    func manifests() async throws {
        try await expectManifest("/notifier/assets/zvonok.webmanifest", of: NotifierService.self, id: "/")
        try await expectManifest(
            "/journal/assets/gradebook.webmanifest", of: JournalService.self, id: "/journal/gradebook")
        try await expectManifest(
            "/access/assets/roll-call.webmanifest", of: AccessService.self, id: "/access/roll-call")
    }

    private func expectManifest<S: SchoolService>(_ address: String, of service: S.Type, id: String) async throws {
        try await withClient(of: service) { client in
            let file = try await client.execute(uri: address, method: .get)
            expectEqual(file.headers[.cacheControl], "no-cache")
            let manifest = try JSONDecoder().decode(Manifest.self, from: Data(file.body.readableBytesView))
            expect(manifest.id == id && manifest.icons.count == 3)
            for icon in manifest.icons {
                try await expectEqual(client.execute(uri: icon.src, method: .get).status, .ok, "\(icon.src)")
            }
        }
    }

    private func withClient<S: SchoolService>(
        of service: S.Type, _ ask: @escaping @Sendable (TestClient) async throws -> Void
    ) async throws {
        try await TestDatabase.with(S.migrations) { test in
            let router = try S.router(try await S.parts(database: test.database))
            try await Application(router: router).test(.router) { try await ask($0) }
        }
    }
}
