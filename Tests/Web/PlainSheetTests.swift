import Foundation
import Support
import Testing

@testable import Web

@Suite("The sheet for old telephones") struct PlainSheetTests {
    @Test("BY-12: a later layer weighs more, in the order that the sheet names and within conditions too") func layers() {
        let sheet = "@layer a,b;@font-face{src:x}@layer b{@media print{p,a:is(b,i)::after{top:0}}}@layer a{.x .y{top:1px}}i{top:2px}"
        let plain =
            "@font-face{src:x}@media print{p:not(#_),a:is(b,i):not(#_)::after{top:0}}.x .y{top:1px}i:not(#_):not(#_){top:2px}"
        expectEqual(PlainSheet.text(of: sheet), plain)
    }

    @Test(
        "BY-12: what is said of several sides is said of each",
        arguments: [
            ("margin-inline:auto", "margin-inline-start:auto;margin-inline-end:auto"),
            ("padding-block:calc(1px + 2px) 0", "padding-block-start:calc(1px + 2px);padding-block-end:0"),
            ("border-block:1px solid", "border-block-start:1px solid;border-block-end:1px solid"),
            ("inset:0", "top:0;right:0;bottom:0;left:0"), ("inset:1px 2px", "top:1px;right:2px;bottom:1px;left:2px"),
            ("inset:auto 0 3px", "top:auto;right:0;bottom:3px;left:0"), ("inset-inline-end:0;color:red", "right:0;color:red"),
        ])
    func sides(written: String, plain: String) {
        expectEqual(PlainSheet.text(of: "p{\(written)}"), "p{\(plain)}")
    }

    @Test("Every sheet names the same order of layers, and no identifier that would outweigh one") func written() throws {
        let names = try ["Shared", "Services"].flatMap { folder in
            try FileManager.default.subpathsOfDirectory(atPath: Repository.file(folder).path)
                .filter { $0.hasSuffix(".css") }.map { "\(folder)/\($0)" }
        }
        #expect(names.contains("Shared/Web/Assets/zvonok.css"))
        #expect(names.contains("Services/Canteen/Views/assets/till.css"))
        for name in names {
            let sheet = Assets.compact(try String(contentsOf: Repository.file(name), encoding: .utf8))
            #expect(sheet.hasPrefix("@layer tokens,base,layout,parts,states,print;"), "\(name)")
            expectNil(sheet.firstMatch(of: /#[^{};]*\{/), "\(name)")
        }
    }
}
