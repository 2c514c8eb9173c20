import Foundation
import Tables
import Testing

@Suite("A ZIP of OneRoster") struct OneRosterTests {
    private static let files = [
        "manifest.csv":
            "propertyName,value\noneroster.version,1.1\nfile.users,bulk\nfile.orgs,bulk\nfile.classes,bulk\nfile.enrollments,bulk\n",
        "orgs.csv": "sourcedId,name,type\nA,Первая,school\nB,Вторая,school\n",
        "classes.csv": "sourcedId,title,schoolSourcedId\nc1,7Б,A\n",
        "users.csv": """
        sourcedId,status,orgSourcedIds,role,givenName,familyName,identifier,agentSourcedIds
        u1,,A,student,Анна,Ветрова,1001,"u2, u3"
        u2,,A,parent,Ольга,Ветрова,0-7,
        u3,tobedeleted,A,parent,Илья,Ветров,,
        """,
        "enrollments.csv": "sourcedId,classSourcedId,userSourcedId,role\ne1,c1,u1,student\n",
    ]

    private func read(_ files: [String: String], in folder: String = "") async throws -> OneRoster? {
        try OneRoster(try await ZipWriter.zip(files.map { (folder + $0.key, Data($0.value.utf8)) }), name: "school.zip")
    }

    @Test("EX-5: columns are found by name, also in a folder; what is not read is named", arguments: ["", "выгрузка/"])
    func reading(folder: String) async throws {
        let zip = try #require(try await read(Self.files.merging(["results.csv": "x"]) { $1 }, in: folder))
        #expect(!zip.hasRoles && zip.rows(.users).map(zip.number(of:)) == ["1001", "u2"])
        #expect(zip.row("u1", of: .users)?.list("agentSourcedIds") == ["u2", "u3"] && zip.row("u3", of: .users) == nil)
        let said = zip.account.lines.joined(separator: "\n")
        #expect(said.contains("results.csv): Marks and works are not taken") && said.contains("users.csv, row 4"))
        #expect(try await read(["письмо.txt": "x"]) == nil)
    }

    @Test(
        "EX-4, EX-5: what cannot be trusted is refused whole, with its file and row",
        arguments: [
            ("manifest.csv", "file.users,bulk", "file.users,delta", "users.csv has only changes (delta)"),
            ("manifest.csv", "1.1", "1.0", "names OneRoster «1.0»"), ("manifest.csv", "1.1", "1.2", "has no file roles.csv"),
            ("enrollments.csv", "c1,u1", "c1,u9", "enrollments.csv, row 2: userSourcedId names «u9», which is not in users.csv"),
            ("users.csv", "u2, u3", "u2,u8", "users.csv, row 2: agentSourcedIds names «u8»"),
            ("users.csv", "\nu2,", "\nu1,", "users.csv, row 3: sourcedId is empty, or an earlier row"),
            ("users.csv", "familyName", "surname", "users.csv has no column familyName"),
            ("users.csv", "Ольга,", "Ольга,,", "users.csv, row 3: the cells do not match"),
            ("classes.csv", "7Б,A", "7Б,B", "several schools: Первая, Вторая"),
        ])
    func refused(file: String, old: String, new: String, words: String) async throws {
        var files = Self.files
        files[file] = files[file]?.replacing(old, with: new)
        let refusal = await #expect(throws: FileRefused.self) { try await read(files) }
        #expect(refusal?.description.contains(words) == true, "\(String(describing: refusal))")
    }
}
