import Foundation
import Support
import Tables
import Testing

@Suite("Files that go out") struct WritingTests {
    @Test("text stays text, in a file for a spreadsheet as in one for a program") func csv() {
        let rows = [["=1+1", "-12,50"], [" @a", "-2+3"], ["a\"b", "c;d\n"], ["-", ""]]
        let people = "\u{FEFF}а;б\r\n'=1+1;\"-12,50\"\r\n' @a;'-2+3\r\n\"a\"\"b\";\"c;d\n\"\r\n-;\r\n"
        expectEqual(CSV(.spreadsheet, columns: ["а", "б"], rows: rows).data, Data(people.utf8))
        let programs = "а,б\r\n'=1+1,\"-12,50\"\r\n' @a,'-2+3\r\n\"a\"\"b\",\"c;d\n\"\r\n-,\r\n"
        expectEqual(CSV(.plain, columns: ["а", "б"], rows: rows).data, Data(programs.utf8))
    }

    @Test("a ZIP's names are UTF-8, never clash and stay in its folder; a part is read up to a limit") func zip() async throws {
        let writer = try ZipWriter()
        try writer.append(Data("2".utf8), to: try writer.add("год/7Б.csv", Data("1".utf8)))
        try writer.add("год/7б.csv", Data())
        try writer.add("../a:b", Data("3".utf8))
        let bytes = try await writer.finish()
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).zip")
        try bytes.write(to: file)
        defer { try? FileManager.default.removeItem(at: file) }
        let script = "import sys, zipfile; z = zipfile.ZipFile(sys.argv[1]); print([(n, z.read(n).decode()) for n in z.namelist()])"
        let read = try await ChildProcess.run("/usr/bin/python3", ["-X", "utf8", "-c", script, file.path])
        #expect(read.hasPrefix("[('год/7Б.csv', '12'), ('год/7б (2).csv', ''), ('_/a_b', '3')]"))
        let archive = try #require(Archive(bytes))
        expectEqual(archive.names, ["год/7Б.csv", "год/7б (2).csv", "_/a_b"])
        try expectEqual(archive.content(of: "год/7Б.csv"), Data("12".utf8))
        try expect(archive.content(of: "none") == nil)
        #expect(throws: TableLimits.tooLarge) { try archive.content(of: "год/7Б.csv", limit: 1) }
    }
}
