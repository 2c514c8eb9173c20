import Events
import Foundation
import Support
import Testing

@testable import Access

@Suite struct DeviceTopicsTests {
    @Test("the AsyncAPI document is the one that the types give") func current() throws {
        let root: URL = (0..<5).reduce(URL(filePath: #filePath)) { folder, _ in folder.deletingLastPathComponent() }
        let kept: String = try String(contentsOf: root.appending(path: "Shared/Events/asyncapi.json"), encoding: .utf8)
        let isCurrent: Bool = try kept == AsyncAPI.text(devices: DeviceTopics.all())
        #expect(isCurrent, "The document is older than the types. Run: deploy/swift run Access asyncapi > Shared/Events/asyncapi.json")
    }
}
