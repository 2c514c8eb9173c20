import Events
import Foundation
import Kernel
import Support
import Testing

@testable import Identity

@Suite("Rules of orders") struct OrderRuleTests {
    private let school = UUID.v7()
    private let classes = [UUID.v7(), UUID.v7(), UUID.v7()]
    private let start = Day(daysSince1970: 20_700)

    @Test("MV-3: whatever orders have moved a pupil, cancelling them restores every stay", arguments: 1...40)
    func cancelling(seed: Int) throws {
        var random = SeededGenerator(seed: UInt64(seed))
        let first = PupilPlace(
            personID: .v7(), schoolID: school, classID: classes.first, since: seed % 2 == 0 ? start : nil, hasLeft: false)
        var history = PupilHistory(place: first)
        var day: Day = start
        var places: [PupilPlace] = []
        for _ in 0..<12 {
            // Often on the same day, where stays vanish and join.
            day = day + Int.random(in: 0...2, using: &random)
            let kinds: [OrderKind] = history.place.hasLeft ? [.enrolment] : [.leaving, .otherClass, .repeating, .graduation, .promotion]
            let kind = try #require(kinds.randomElement(using: &random))
            let line = OrderLine(
                schoolID: school, personID: first.personID, kind: kind, effectiveOn: day,
                fromClassID: kind == .enrolment ? nil : history.place.classID,
                toClassID: kind.endsStudies ? nil : classes.randomElement(using: &random))
            places.append(history.place)
            history.lines.append(line)
            history.carryOut(line.id, open: Set(classes))
            expect(history.lines.last?.state == .done && history.place.hasLeft == kind.endsStudies)
            let past = history.place.past
            #expect(zip(past, past.dropFirst()).allSatisfy { earlier, later in later.from.map { earlier.until < $0 } ?? false })
            #expect(past.allSatisfy { stay in stay.from.map { $0 <= stay.until } ?? true })
        }
        var atOnce = history
        #expect(atOnce.cancel(Set(history.lines.map(\.id)), keepingPlace: false, open: Set(classes)).isEmpty)
        expectEqual(atOnce.place, first)
        for (line, before) in zip(history.lines, places).reversed() {
            #expect(history.cancel([line.id], keepingPlace: false, open: Set(classes)).isEmpty)
            expect(history.place.past == before.past && history.place.since == before.since && history.place.hasLeft == before.hasLeft)
        }
    }

    @Test("MV-3: a line that a later one has overtaken moves nobody when it is cancelled, and waits again") func overtaken() {
        var history = PupilHistory(place: PupilPlace(personID: .v7(), schoolID: school, classID: classes[0], hasLeft: false))
        for step in 1...2 {
            let line = OrderLine(
                schoolID: school, personID: history.place.personID, kind: .otherClass, effectiveOn: start + step,
                fromClassID: classes[step - 1], toClassID: classes[step], orderID: .v7())
            history.lines.append(line)
            history.carryOut(line.id, open: Set(classes))
        }
        let place = history.place
        let earlier = history.lines[0]
        expectEqual(history.cancel([earlier.id], keepingPlace: false, open: Set(classes)), [earlier])
        expectEqual(history.place, place)
        expect(history.lines.map(\.state) == [.cancelled, .done, .done] && history.lines[1].orderID == nil)
    }

    @Test("MV-3: a move that was ordered from another class lapses, and a leaving does not") func lapsing() {
        var history = PupilHistory(place: PupilPlace(personID: .v7(), schoolID: school, classID: classes[1], hasLeft: false))
        for kind in [OrderKind.otherClass, .leaving] {
            let line = OrderLine(
                schoolID: school, personID: history.place.personID, kind: kind, effectiveOn: start, fromClassID: classes[0],
                toClassID: kind == .leaving ? nil : classes[2])
            history.lines.append(line)
            history.carryOut(line.id, open: Set(classes))
        }
        expect(history.lines.map(\.state) == [.lapsed, .done] && history.place.past.map(\.classID) == [classes[1]])
    }

    @Test("MV-2: a personal file's number is read in every spelling, and nothing else is") func numbers() {
        for written in ["К-41", "к41", "К 41", "№ К/041", "К – 41", "41-К", "41", "K-41"] {
            expectEqual(FileNumber(written, surname: "Козлова")?.description, "К-41", "\(written)")
        }
        expect(FileNumber("K-2", surname: "Kim")?.letter == "K" && FileNumber("7", surname: "Ёлкин")?.description == "Е-7")
        for written in ["", "К", "К-0", "КК-4", "К-4/2", "К-100000", "К-99999999999999999999999", "К-٤"] {
            expectNil(FileNumber(written, surname: "Козлова"), "\(written)")
        }
    }
}
