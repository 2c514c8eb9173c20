import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("Kannel and SMS.RU", .database(NotifierService.migrations)) struct SMSSenderTests {
    @Test("TX-2: an alert passes through the real Kannel in Cyrillic, as one message") func kannel() async throws {
        try await SMSSchool.withKannel { school in
            try await school.allow(kinds: [.passages])
            try await school.choose([.passages])
            let time: String = try await school.childComes()
            try await school.send()
            try await eventually("fakesmsc gets it") { try !school.texts.isEmpty }
            try expectEqual(school.texts.map(\.text), ["Маша вошла в школу в \(time)"])
            try expectEqual(school.texts.map { [$0.phone, $0.coding, $0.from] }, [["+79990000714", "ucs-2", "School7"]])
            try await expectEqual(school.database.rows("select state from ping where sms_text is null", as: String.self), ["sent"])
            try await expectEqual(school.finding().detail, "it takes them")
        }
    }

    @Test("TX-5: while Kannel has no SMS centre it keeps the message, and check warns until one passes") func linkIsDown() async throws {
        try await SMSSchool.withKannel(hasCentre: false) { school in
            try await school.queue(.lessons)
            try await school.send(rounds: 2)
            try await expectEqual(school.states(), ["sent"])
            try await expect(school.allow().hasPrefix("1 of 1000 "))
            try await school.database.transaction { _ = try $0.execute("update sms_fault set seen_at = seen_at - interval '2 days'") }
            let finding: ReadinessFinding = try await school.finding()
            expect(!finding.ok && finding.detail.contains("link to the SMS centre"), "\(finding.detail)")
            try await school.database.transaction { try SMSFaults.note(.accepted, askedAt: Date(), in: $0) }
            try await expect(school.finding().ok)
        }
    }

    @Test("TX-5: the limit of a minute is waited out, and check names the limit of a day") func limitsOfANumber() async throws {
        try await SMSSchool.withSMSRu(["231", "100", "232"]) { school in
            try await school.queue(.lessons)
            try await school.send(rounds: 2)
            try await expectEqual(school.states(), ["sent"])
            try await expect(school.finding().ok)

            try await school.queue(.lessons, count: 2)
            try await school.send(rounds: 2)
            try await expectEqual(school.states(), ["refused", "sent", "sent"])
            try await expect(school.allow().hasPrefix("2 of 1000 "))
            let finding: ReadinessFinding = try await school.finding()
            expect(!finding.ok && finding.detail.contains("code 232"), "\(finding.detail)")
        }
    }

    @Test("a password that Kannel refuses alerts the operator, and the message waits") func wrongPassword() async throws {
        try await SMSSchool.withKannel(password: "mistyped") { school in
            try await school.queue(.lessons)
            try await school.send()
            try await expectEqual(school.states(), ["waiting"])
            let finding: ReadinessFinding = try await school.finding()
            expect(!finding.ok && finding.detail.contains("403 Authorization failed") && !finding.detail.contains("mistyped"))
        }
    }

    @Test("the emulator of SMS.RU is understood by the client smsru-api") func emulator() async throws {
        let program: ServingProgram = try await SMSSchool.start("sms_ru.py", ["100", "207", "all:201"])
        let script: String = Repository.file("Tests/Notifier/sms_ru_check.py").path
        let said: String = try await ChildProcess.run(try TestServers.python, [script, program.address, SMSSchool.secret])
        expectEqual(said.split(separator: "\n"), ["[100, 100]", "[100, 207]", "[201]", "[200]"])
        let texts: [SMSSchool.Text] = try program.lines.map { try JSONDecoder().decode(SMSSchool.Text.self, from: Data($0.utf8)) }
        expectEqual(Set(texts.map { "\($0.phone) \($0.text)" }), ["79990000714 Маша вошла в школу в 8:09"])
    }

    @Test("TX-4: an outer 100 with an inner 207 is a refusal, which is neither repeated nor counted") func bothCodes() async throws {
        try await SMSSchool.withSMSRu(["207"]) { school in
            try await school.queue(.absences, count: 2)
            try await school.send(rounds: 2)
            try await expectEqual(school.states(), ["refused", "sent"])
            try expectEqual(school.texts.map { [$0.phone, $0.text] }, Array(repeating: ["79990000714", "absences"], count: 2))
            try expect(school.texts.allSatisfy { (200...240).contains(Int($0.ttl ?? "") ?? 0) }, "the rest of four hours, in minutes")
            try await expect(school.allow().hasPrefix("1 of 1000 "))
            try await expect(school.finding().ok)
        }
    }

    @Test("TX-4, TX-5: each code has its meaning, as the outer code and as the number's own") func codes() {
        func meaning(_ json: String) -> String {
            String("\(SMSRuResponse.answer(in: Data(json.utf8), for: "79990000714"))".prefix { $0 != "(" })
        }
        let meanings: [String: [Int]] = [
            "busy": [220, 231, 500], "accountFault": [200, 201, 204, 206, 221, 301, 302], "refused": [202, 207, 209],
            "overLimit": [230, 232], "unlisted": [0, 101, 233, 999],
        ]
        for (expected, codes) in meanings {
            for code in codes {
                expectEqual(meaning(#"{"status_code":\#(code)}"#), expected, "\(code)")
                expectEqual(meaning(#"{"status_code":100,"sms":{"79990000714":{"status_code":\#(code)}}}"#), expected, "\(code)")
            }
        }
        expectEqual(meaning(#"{"status_code":100,"sms":{"79990000714":{"status_code":100}}}"#), "accepted")
        for json in ["", "<html>", #"{"status_code":100}"#, #"{"status_code":100,"sms":{"79990000000":{"status_code":100}}}"#] {
            expectEqual(meaning(json), "lost", "\(json)")
        }
    }

    @Test("TX-5: a busy service is asked again, and the message counts once") func busy() async throws {
        try await SMSSchool.withSMSRu(["all:220", "500", "http:503"]) { school in
            try await school.queue(.lessons)
            try await school.send(rounds: 5)
            try expectEqual(school.texts.count, 4)
            try await expectEqual(school.states(), ["sent"])
            try await expect(school.allow().hasPrefix("1 of 1000 "))
        }
    }

    @Test("TX-5: check names an empty balance until a message is accepted, and an unlisted code afterwards too") func faults() async throws
    {
        try await SMSSchool.withSMSRu(["all:201", "100", "999"]) { school in
            try await school.queue(.lessons)
            try await school.send()
            let empty: ReadinessFinding = try await school.finding()
            #expect(!empty.ok && empty.detail.contains("code 201: the account's balance is empty"))
            try await school.send(rounds: 2)
            try await expectEqual(school.states(), ["sent"])
            try await expect(school.finding().ok)

            try await school.queue(.lessons, count: 2)
            try await school.send(rounds: 2)
            try await expectEqual(school.states(), ["refused", "sent", "sent"])
            let unlisted: ReadinessFinding = try await school.finding()
            #expect(!unlisted.ok && unlisted.detail.contains("code 999"))
        }
    }

    @Test("TX-6: a lost answer repeats an absence, and never a balance", arguments: ["lost", "http:504"])
    func lostAnswer(fate: String) async throws {
        // The first message would leave a connection to reuse.
        try await SMSSchool.withSMSRu(["100", fate, fate]) { school in
            try await school.allow(kinds: [.lessons, .money, .absences])
            for kind in [AlertKind.lessons, .money, .absences] {
                try await school.queue(kind)
                try await school.send(rounds: 3)
            }
            try expectEqual(school.texts.map(\.text), ["lessons", "money", "absences", "absences"])
            try await expect(school.allow().hasPrefix("4 of 1000 "), "each may have been sent")
        }
    }

    @Test("TX-6: a sender that never answers gets an absence three times, and check says so") func neverAnswers() async throws {
        try await SMSSchool.withSMSRu(Array(repeating: "lost", count: 9)) { school in
            try await school.queue(.absences)
            try await school.send(rounds: 6)
            try expectEqual(school.texts.count, 3)
            try await expectEqual(school.states(), ["refused"])
            try await expect(school.finding().detail.contains("no usable answer"))
        }
    }

    @Test("TX-6: after a crash in the middle of a request, only an absence is sent again") func crash() async throws {
        try await SMSSchool.withSMSRu { school in
            try await school.queue(.lessons)
            try await school.queue(.absences)
            let now: Date = Date()
            try await school.database.transaction { tx in
                _ = try SMSTicket.issue(for: PingQueue.claim(at: now, open: [:], in: tx), at: now, in: tx)
            }
            try await school.send(rounds: 2)
            try expectEqual(school.texts.map(\.text), ["absences"])
        }
    }

    @Test("TX-6: a request that never left is kept for a retry, whatever its kind") func senderIsDown() async throws {
        try await SMSSchool.withSMSRu { school in
            school.program.stop()
            let sender: SMSSender = try #require(Gateway(school.parts.configuration)?.sms)
            try await eventually("the emulator's port is closed") {
                if case .busy = await sender.send("probe", to: "+79990000714", lifetime: 60) { true } else { false }
            }
            try await school.queue(.lessons)
            try await school.send(rounds: 3)
            try await expectEqual(school.states(), ["waiting"])
            try await expect(school.allow().hasPrefix("0 of 1000 "))
            try await expect(school.finding().detail.hasPrefix("1 wait: "))
        }
    }

    @Test("check names a wrong setting, and no sender has a default address") func settings() async throws {
        let address: String = "http://127.0.0.1:15099/unused"
        let cases: [(settings: [String: String], fault: String)] = [
            (["sms.sender": "smpp"], "sms.sender must be kannel or sms.ru"),
            (["sms.sender": "sms.ru", "sms.secret": "key"], "sms.url must be"),
            (["sms.sender": "sms.ru", "sms.url": address], "sms.secret is not given"),
            (["sms.sender": "kannel", "sms.url": address, "sms.secret": "key"], "sms.username is not given"),
            (
                ["sms.sender": "sms.ru", "sms.url": address, "sms.secret": "key", "gateway.url": address, "gateway.secret": "key"],
                "sms.sender is ignored"
            ),
        ]
        for (settings, fault) in cases {
            let parts: Parts = try await TalkingSchool(seed: 12).parts(settings)
            let finding: ReadinessFinding = try await SMSSchool.finding(parts)
            #expect(!finding.ok && finding.detail.contains(fault), "\(finding.detail)")
            expectNil(Gateway(parts.configuration)?.sms)
        }
    }
}
