import Foundation
import Kernel
import Support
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
        expect(!zip.hasRoles && zip.rows(.users).map(zip.number(of:)) == ["1001", "u2"])
        expect(zip.row("u1", of: .users)?.list("agentSourcedIds") == ["u2", "u3"] && zip.row("u3", of: .users) == nil)
        let said = zip.account.lines.joined(separator: "\n")
        #expect(said.contains("results.csv): Marks and works are not taken") && said.contains("users.csv, row 4"))
        try await expect(read(["письмо.txt": "x"]) == nil)
    }

    @Test("EX-5: empty cells at a line's end, empty files, old names of columns and a missing manifest are harmless")
    func untidy() async throws {
        let files: [String: String] = [
            "users.csv":
                "sourcedId,role,givenName,familyName,agents,,\nu1,student,Ян,Лосев,u2,,,,\nu2,parent,Ия,Лосева\n",
            "demographics.csv": "userSourcedId,birthdate\nu1,2013-05-14\n", "courses.csv": "",
            "academicSessions.csv": "sourcedId,title\n", "classes.csv": "sourcedId,title,termSourcedIds\nc1,7Б,t1\n",
        ]
        let zip: OneRoster = try #require(try await read(files, in: "выгрузка/"))
        let agents: [[String]] = zip.rows(.users).map { $0.list("agentSourcedIds") }
        expectEqual(agents, [["u2"], []])
        expectEqual(zip.row("u1", of: .demographics)?["birthDate"], "2013-05-14")
        #expect(zip.account.lines.joined().contains("has no manifest.csv"))
    }

    @Test("EX-5: of several schools the chosen one is read, and a teacher of the other is only a parent there")
    func district() async throws {
        let files: [String: String] = [
            "orgs.csv": "sourcedId,name,type\nA,Первая,school\nB,Вторая,school\n",
            "classes.csv": "sourcedId,title,schoolSourcedId\nc1,7Б,A\nc2,7Б,B\n",
            "users.csv": """
            sourcedId,givenName,familyName,agentSourcedIds
            p1,Ян,Лосев,
            p2,Лев,Зуев,a2
            a1,Ия,Лосева,p1
            a2,Ада,Зуева,
            """,
            "roles.csv": """
            sourcedId,userSourcedId,role,orgSourcedId
            r1,p1,student,A
            r2,p2,student,B
            r3,a1,teacher,B
            r4,a1,parent,B
            r5,a2,parent,B
            """,
            "enrollments.csv": "sourcedId,classSourcedId,userSourcedId,role\ne1,c1,p1,student\ne2,c2,a1,teacher\n",
        ]
        let content: Data = try await ZipWriter.zip(files.map { ($0.key, Data($0.value.utf8)) })
        let schools: [String] = try await OneRoster.schools(in: content).map(\.id)
        expectEqual(schools, ["A", "B"])
        let zip: OneRoster = try #require(try await OneRoster.read(content, name: "district.zip", school: "A"))
        let kept: [[String]] = [OneRosterFile.users, .roles, .classes, .enrollments].map { zip.rows($0).map(\.id) }
        expectEqual(kept, [["p1", "a1"], ["r1", "r4"], ["c1"], ["e1"]])
        #expect(zip.account.lines.joined().contains("only «Первая» is read. People left out: 2."))
    }

    @Test(
        "EX-5: an endDate is the first day after, except in the ZIPs that Zvonok 0.5 wrote",
        arguments: [
            ("source.systemName,Other\nfile.demographics,absent\n", "2027-05-31"),
            ("source.systemName,Zvonok\nfile.demographics,bulk\n", "2027-05-31"),
            ("source.systemName,Zvonok\nfile.demographics,absent\n", "2027-06-01"),
        ])
    func lastDay(source: String, last: String) async throws {
        var files: [String: String] = Self.files
        files["manifest.csv", default: ""] += source
        files["demographics.csv"] = "sourcedId,sex\nu1,female\n"
        files["enrollments.csv"] = "sourcedId,classSourcedId,userSourcedId,role,endDate\ne1,c1,u1,student,2027-06-01\n"
        let zip: OneRoster = try #require(try await read(files))
        let row: OneRoster.Row = try #require(zip.rows(.enrollments).first)
        expectEqual(zip.lastDay(of: row)?.iso, last)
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
            ("users.csv", "0-7,", "0-7,,лишнее", "users.csv, row 3: the cells do not match"),
            ("classes.csv", "7Б,A", "7Б,B", "several schools: Первая, Вторая"),
        ])
    func refused(file: String, old: String, new: String, words: String) async throws {
        var files = Self.files
        files[file] = files[file]?.replacing(old, with: new)
        let refusal = await #expect(throws: FileRefused.self) { try await read(files) }
        expectEqual(refusal?.description.contains(words), true, "\(String(describing: refusal))")
    }
}
