import Foundation
import Support
import Testing

/// A change to one service's style sheet or script is a release of that service alone.
@Suite("Style sheets and scripts") struct AssetsTests {
    private static let shared = names(in: "Shared/Web/Assets")

    private static func names(in folder: String) -> Set<String> {
        Set(SourceTree.files(in: folder, ending: "").map { String($0.dropFirst(folder.count + 1)) })
    }

    /// Returns the assets that the templates, workers and manifests below a folder name, and the shared ones that its scripts import.
    private static func named(below folder: String) throws -> Set<String> {
        let marker = /\[\[(?:asset|module):(.+?)\]\]/
        let sharedImport = #/"[./]+Shared/Web/Assets/([^"]+)";/#
        var names: Set<String> = []
        for file in [".mustache", ".js", ".webmanifest"].flatMap({ SourceTree.files(in: folder, ending: $0) }) {
            let text = try SourceTree.text(file)
            if text.mentions("[[asset:") || text.mentions("[[module:") {
                names.formUnion(text.matches(of: marker).map { String($0.output.1) })
            }
            if text.mentions("Shared/Web/Assets/") { names.formUnion(text.matches(of: sharedImport).map { String($0.output.1) }) }
        }
        return names
    }

    @Test("a service names only shared assets and its own, which hide no shared one", arguments: SourceTree.services)
    func ownOrShared(_ service: String) throws {
        let own = Self.names(in: "Services/\(service)/Views/assets")
        try expectEqual(Self.named(below: "Services/\(service)").subtracting(own).subtracting(Self.shared), [])
        expectEqual(own.intersection(Self.shared), [])
    }

    @Test("a shared sheet or script is used by a shared template or by several services")
    func sharedBySeveral() throws {
        let bySharedTemplates = try Self.named(below: "Shared")
        expectEqual(bySharedTemplates.subtracting(Self.shared), [])
        let byServices = try SourceTree.services.map { try Self.named(below: "Services/\($0)") }
        for name in Self.shared.subtracting(bySharedTemplates) where name.hasSuffix(".css") || name.hasSuffix(".js") {
            let users = byServices.count { $0.contains(name) }
            #expect(users > 1, "\(name) belongs in Views/assets of the service that uses it")
        }
    }
}
