import Foundation
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("Automatic top-ups of many schools after a loss", .database(LedgerService.migrations)) struct LostPeriodTests {
    @Test("every consent is paused and every debit dropped, by statements of a limited size") func inBatches() async throws {
        let database: Database = TestDatabase.current.database
        try await RoundSeed.write(
            """
            select put('auto_top_up', 'state', 'active', 'check_at', '2020-01-15');
            select put('auto_top_up', 'id', own(4)::text, 'by_id', own(4)::text, 'state', 'paused', 'check_at', '2020-01-15',
                'lost_from', '2020-01-15');
            select put('auto_top_up', 'id', own(5)::text, 'state', 'linking', 'check_at', '2020-01-15');
            select put('auto_debit', 'state', 'announced', 'next_at', '2020-01-15')
            """, in: database)
        let guards: String = """
            create function refuse_many() returns trigger language plpgsql as $$
            begin
                if (select count(*) from changed) > 1 then raise 'too many rows of %', tg_table_name; end if;
                return null;
            end $$;
            create trigger many after update on auto_top_up referencing new table as changed execute function refuse_many();
            create trigger many after update on auto_debit referencing new table as changed execute function refuse_many();
            """
        try await database.transaction { try $0.script(guards) }
        let lost: DateInterval = DateInterval(start: ListedRounds.now, duration: 600)

        try await database.transaction { try RecoverDebits.noteLoss(of: lost, limit: 1, in: $0) }

        let states: [String] = try await database.rows(
            """
            select state || case when lost_from = \(lost.start) then ' now' when lost_from is not null then ' earlier' else '' end
            from auto_top_up order by 1
            """, as: String.self)
        expectEqual(states, ["ended", "ended", "paused earlier", "paused earlier", "paused now", "paused now"])
        try await expectEqual(database.rows("select state from auto_debit", as: String.self), ["dropped", "dropped"])
    }
}
