import Foundation

/// What is done with an input. A parser may refuse it; it may not trap or hang, and what it accepts must be fit to be stored.
enum FuzzTargets {
    /// A column for every kind of cell.
    private static let pupils = TableKind(
        "pupils",
        [
            .init("name", "ФИО", value: .fullName, isRequired: true), .init("born", "Дата рождения", value: .day),
            .init("class", "Класс", value: .className, isBlockwise: true), .init("gender", "Пол", value: .gender),
            .init("number", "Номер", value: .number), .init("sum", "Сумма", value: .decimal), .init("time", "Время", value: .time),
            .init("hours", "Урок", value: .hours), .init("note", "Примечание", value: .line),
        ])

    static func table(_ input: Data) async {
        if let text = String(validating: input, as: UTF8.self), let written = try? NamedRows(text: text) {
            mustBeKept(written.rows.flatMap(\.named.values))
        }
        guard !isExcel97(input), let file = try? TableFile(input, name: "list") else { return }
        mustBeKept(((try? file.grids()) ?? []).flatMap(\.spread.rows).flatMap(\.cells))
        _ = FileColumns(of: file, as: pupils)
        guard let table = try? Table(file, as: [pupils]) else { return }
        mustBeKept(table.rows.flatMap(\.named.values))
        mustBeKept(table.account.unused.map(\.excerpt))
        _ = NamedRows(table)
    }

    static func timetable(_ input: Data) async {
        guard !isExcel97(input), let timetable = try? await FileTimetable.read(input, name: "timetable") else { return }
        for lesson in timetable.lessons {
            precondition((1...7).contains(lesson.weekday) && (0...14).contains(lesson.number), "a lesson outside the week")
            mustBeKept(lesson.classes + lesson.teachers + lesson.rooms + [lesson.subject, lesson.group ?? "", lesson.weeks])
        }
        mustBeKept(timetable.left.map(\.what))
    }

    static func questions(_ input: Data) async {
        var lists: [QuestionList] = []
        if !isExcel97(input), let brought = try? await QuestionList.read(input, name: "questions") { lists.append(brought) }
        // A form hands on no other text.
        if let pasted = String(validating: input, as: UTF8.self), pasted.canBeKept, let list = try? QuestionList.read(text: pasted) {
            lists.append(list)
        }
        mustBeKept(lists.flatMap(\.questions).flatMap { [$0.text] + $0.options.map(\.words) })
    }

    /// The first line is the request's content type.
    static func multipart(_ input: Data) async {
        let type = input.prefix { $0 != UInt8(ascii: "\n") }
        let contentType = String(decoding: type, as: UTF8.self)
        let body = Data(input.dropFirst(type.count + 1))
        _ = Multipart.beginning(body, contentType: contentType)
        guard let parts = try? Multipart(body, contentType: contentType).parts else { return }
        precondition(parts.count <= Multipart.mostParts && parts.reduce(0) { $0 + $1.content.count } <= body.count, "more than was sent")
    }

    static func bounce(_ input: Data) async {
        guard let report = DeliveryReport(ReceivedLetter(input)) else { return }
        _ = report.diagnosis(of: "olga@example.org")
        mustBeKept([report.reason])
    }

    /// A device's message, and a terminal's stored log.
    static func reading(_ input: Data) async {
        let now = Date(timeIntervalSince1970: 1_795_000_000)
        if let message = try? ReadingMessage(input, from: "gate") {
            for reading in message.readings {
                mustBeKept([reading.key, reading.cardText])
                let verdict = DeviceClock.verdict(
                    deviceTime: reading.deviceTime, sentAt: message.sentAt, receivedAt: now, isStored: message.isStored)
                precondition((now - DeviceClock.oldestStored...now).contains(verdict.occurredAt), "a passage at an impossible time")
            }
        }
        let log = TerminalLog(String(decoding: input, as: UTF8.self))
        precondition(log.marks.allSatisfy { (0...60).contains($0.second) }, "a mark at an impossible second")
    }

    /// A call of IronLogic, Sigur or ZKTeco, or a page of PERCo-Web. Access must be able to read all that the bridge has translated.
    static func controller(_ input: Data) async {
        let now = Date(timeIntervalSince1970: 1_795_000_000)
        let body = Array(input)
        let device = BridgedDevice(name: "gate", passwordHash: "", settings: DeviceSettings(), direction: nil, zone: .moscow)
        var translations = [ZKTecoPush.attendance(body, from: device).translation]
        _ = (ZKTecoPush.returns(body), ZKTecoPush.userCount(in: String(decoding: body, as: UTF8.self)))
        if let wire = Lenient<IronLogicCall.Wire>.read(body) {
            translations.append(IronLogicCall(wire, from: device, now: now).translation)
        }
        if let passages = Lenient<SigurServer.Passages>.read(body) {
            translations += SigurServer(device: device, points: []).translate(passages).translations.values
        }
        let events = (Lenient<PercoPage>.read(body)?.rows ?? []).compactMap { PercoEvent($0, passages: [17], zone: .moscow) }
        for sent in translations.map(\.readings) + [events.compactMap { $0.reading(with: device.settings) }] where !sent.isEmpty {
            let read = try? ReadingMessage(["readings": sent].edgeJSON(), from: device.name)
            precondition(read?.readings.count == sent.count, "a reading that is acknowledged and cannot be read")
        }
    }

    /// What people type into one field.
    static func typing(_ input: Data) async {
        let text = String(decoding: input, as: UTF8.self)
        if let sum = Money(text) { precondition(sum.absolute <= .mostWritten && Money(sum.description) == sum, "a sum that changes") }
        if let day = try? WrittenDay(text).day { precondition(Day.range.contains(day), "a day beyond its range") }
        _ = (try? CardNumber(text, as: nil), ClassName(text), PersonName(written: text), TimeOfDay(text), text.groupedDigits)
        _ = (TypedText.whole(TypedText.line(text)), TypedText.lines(text), TypedAnswer(text), WeekMask(text))
    }

    private static func mustBeKept(_ texts: [String]) {
        precondition(texts.allSatisfy(\.canBeKept), "a text with the character 0, or heavier than its letters")
    }

    /// Such a file is read by another program, in a process with limits of its own.
    private static func isExcel97(_ input: Data) -> Bool { input.starts(with: [0xD0, 0xCF, 0x11, 0xE0]) }
}
