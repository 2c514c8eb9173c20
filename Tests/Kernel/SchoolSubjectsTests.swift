import Kernel
import Support
import Testing

@Suite("Slips in the names of subjects") struct SchoolSubjectsTests {
    @Test(
        "A name that is one or two edits from a subject means that subject",
        arguments: [("матиматика", "Математика"), ("фзиика", "Физика"), ("руский язык", "Русский язык"), ("Шахмоты", "Шахматы")])
    func slip(typed: String, meant: String) { expectEqual(SchoolSubjects.meant(by: typed, among: ["Шахматы"]), meant) }

    @Test(
        "A subject itself, another word and another number are no slips",
        arguments: ["математика", " Русский  язык", "Экология", "Робототехника", "Математика 2", "ИЗО", "Логика", ""])
    func noSlip(typed: String) { expectNil(SchoolSubjects.meant(by: typed, among: ["ИЗО", "Логика", "Логистика"])) }

    @Test("An edit inserts, deletes or replaces a letter, or swaps two neighbours") func edits() {
        expectEqual(["кот", "крот", "от", "кит", "кто", "", "пёс"].map { "кот".editDistance(to: $0) }, [0, 1, 1, 1, 1, 3, 3])
    }
}
