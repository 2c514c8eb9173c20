import Foundation
import Support
import Testing

@testable import Web

@Suite("JavaScript modules") struct ScriptModuleTests {
    private static let till = [
        "till/page.js": "import {\n  add,\n} from \"./bill.js\";\nimport \"../../../../../Shared/Web/Assets/app.js\";\n",
        "till/bill.js": "export { add } from \"../sums.js\";\n",
        "sums.js": "export const add = 1;\n",
    ]

    private func assets(_ scripts: [String: String]) throws -> Assets {
        let folder = NSTemporaryDirectory() + "scripts-\(UUID().uuidString)"
        defer { try? FileManager.default.removeItem(atPath: folder) }
        try FileManager.default.createDirectory(atPath: folder + "/Views/assets/till", withIntermediateDirectories: true)
        for (name, text) in scripts { try text.write(toFile: "\(folder)/Views/assets/\(name)", atomically: true, encoding: .utf8) }
        return try Assets(Bundle(path: folder), prefix: "/test")
    }

    @Test("imports name the served files, and a page's tags name every module") func linking() throws {
        let assets = try assets(Self.till)
        func served(_ name: String) -> String { String(assets.address(of: name).trimmingPrefix("/test/assets/")) }
        let page = String(decoding: try #require(assets.files[served("till/page.js")]).data, as: UTF8.self)
        expectEqual(page, "import {\nadd,\n} from \"./\(served("till/bill.js"))\";\nimport \"./\(served("app.js"))\";\n")
        #expect(served("till/bill.js").hasPrefix("till-bill."))
        let named = assets.tags(ofModule: "till/page.js").matches(of: /(?:href|src)="(.+?)"/).map { String($0.1) }
        expectEqual(named, ["app.js", "sums.js", "till/bill.js", "till/page.js"].map(assets.address))
    }

    @Test("a change to a module renames all that import it") func hashes() throws {
        let changed = try assets(Self.till.merging(["sums.js": "export const add = 2;\n"]) { $1 })
        try expect(assets(Self.till).address(of: "till/page.js") != changed.address(of: "till/page.js"))
    }

    @Test("a missing or circular import is refused at the start", arguments: ["./none.js", "./till/page.js", "../sums.js"])
    func brokenImport(path: String) {
        #expect(throws: Assets.BrokenImport.self) { try assets(Self.till.merging(["sums.js": "import \"\(path)\";"]) { $1 }) }
    }

    @Test("comments that fill lines go, and code keeps its text and its line") func comments() {
        let source = "/**\n * A sum.\n */\n  // Why.\n  /** @type {A} */ (a).go(\"//\");\n  b(); /* c */\n"
        expectEqual(ServedScript(source, name: "a.js").linked(to: [:]), "\n\n\n\n/** @type {A} */ (a).go(\"//\");\nb(); /* c */\n")
    }
}
