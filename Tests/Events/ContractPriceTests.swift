import Events
import Kernel
import Support
import Testing

@Suite("The price of a contract") struct ContractPriceTests {
    private func day(_ iso: String) throws -> Day { try #require(Day(iso)) }

    private func price(from: String, rate: Int64? = 12_000, balance: Int64) throws -> ContractPrice {
        ContractPrice(
            wholePrice: Money(kopecks: 1_080_000), hours: 72, rate: rate.map(Money.init(kopecks:)), groupFrom: try day("2026-09-01"),
            groupUntil: try day("2027-05-31"), from: try day(from), freeBalance: Money(kopecks: balance))
    }

    @Test("CE-4, CE-5, CE-6, CE-8: the autumn is bounded by the balance, the spring by the normative cost") func twoYears() throws {
        let autumn = try price(from: "2026-08-20", balance: 333_333)
        let spring = try price(from: "2027-01-01", balance: 1_100_000)
        expectEqual([autumn.from.iso, autumn.until.iso, spring.until.iso], ["2026-09-01", "2026-12-31", "2027-05-31"])
        expectEqual([autumn.price, autumn.normativeCost, autumn.balanceLeft].map(\.kopecks), [482_637, 386_109, 0])
        expectEqual(autumn.months.map(\.certificate.kopecks), [81_969, 83_788, 83_788, 83_788])
        expectEqual(autumn.months.map(\.parents.kopecks), [36_717, 37_529, 37_529, 37_529])
        expectEqual([spring.price, spring.normativeCost, spring.balanceLeft].map(\.kopecks), [597_362, 477_890, 622_110])
        expectEqual(spring.months.map(\.certificate.kopecks), [98_110, 94_945, 94_945, 94_945, 94_945])
        expectEqual(spring.months.map(\.parents.kopecks), [24_528, 23_736, 23_736, 23_736, 23_736])
    }

    @Test("CE-4, CE-8: without a rate the certificate may pay the price, and a single month takes all of it") func withoutRate() throws {
        let december = try price(from: "2026-12-31", rate: nil, balance: 1_000_000)
        expectEqual(december.months.map { [$0.certificate.kopecks, $0.parents.kopecks] }, [[3_956, 0]])
        try expect(price(from: "2027-06-01", balance: 1_000_000).months.isEmpty)
    }

    @Test("CE-8: whatever the input, nothing is below zero and the months add up to the parts") func anyInput() throws {
        let sums = [Int64.min, -1, 0, 1, 1_080_000, Int64.max].map(Money.init(kopecks:))
        let days = [Day(daysSince1970: -1_000_000), try day("2028-02-29"), try day("2028-12-31"), Day(daysSince1970: 9_000_000)]
        let terms = days.flatMap { first in days.flatMap { last in days.map { (first, last, $0) } } }
        for (first, last, from) in terms {
            for (sum, hours) in sums.flatMap({ sum in [Int.min, 0, 72, Int.max].map { (sum, $0) } }) {
                let price = ContractPrice(
                    wholePrice: sum, hours: hours, rate: sum, groupFrom: first, groupUntil: last, from: from, freeBalance: sum)
                let months = price.months
                expect(months.count <= 12 && months.allSatisfy { $0.certificate >= .zero && $0.parents >= .zero })
                expect(months.map(\.certificate).total == price.certificatePart && months.map(\.parents).total == price.parentsPart)
            }
        }
    }
}
